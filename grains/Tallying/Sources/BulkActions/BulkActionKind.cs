namespace Actors.Tallying.Sources;

/// <summary>What a bulk action does to each ticket.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum BulkActionKind
{
    CheckIn = 0,
    CheckOut = 1,
    ChangeType = 2,
    ChangeValidity = 3,
    Block = 4,
    Unblock = 5,
    Revoke = 6,
    Delete = 7,
    UndoImport = 8,
    ChangeSession = 9,
    ClearStay = 10,
}
