namespace Actors.Api.Importing;

/// <summary>Why a spreadsheet or CSV file was rejected.</summary>
internal enum SheetError
{
    Unreadable,
    TooLarge,
    CharsetUnknown,
}
