namespace Actors;

/// <summary>The larger operation of which a change was a part.</summary>
[GenerateSerializer, Alias("actors.parent-operation")]
public enum ParentOperation
{
    Import = 1,

    /// <summary>The undo of an import or of a bulk action.</summary>
    Undo = 2,

    BulkAction = 3,
    HandOver = 4,

    /// <summary>The call-off of an event or a session.</summary>
    CallOff = 5,

    /// <summary>A restore, which repeats the withdrawals that were made after its backup.</summary>
    Restore = 6,
}
