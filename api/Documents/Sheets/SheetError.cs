namespace Actors.Api.Importing;

/// <summary>Why a spreadsheet or CSV file was rejected.</summary>
public enum SheetError
{
    Unreadable,
    TooLarge,
    CharsetUnknown,
}
