namespace Actors.Importing;

/// <summary>Why a cell cannot be read as a date or a time.</summary>
public enum DateFault
{
    None,
    NotADate,

    /// <summary>The cell is a number, such as a spreadsheet's serial number that the user did not confirm.</summary>
    Number,

    /// <summary>The cell is like 03/06/2027, and neither the file nor the user says what comes first.</summary>
    OrderUnknown,

    /// <summary>The cell is a date only in the other order of day and month.</summary>
    OtherOrder,
    NoSuchDay,
    NotATime,
    Before1970,
}
