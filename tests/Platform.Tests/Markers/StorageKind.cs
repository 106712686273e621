namespace Actors.ApiKit;

/// <summary>Whether a table or grain state is personal, and what the marker tests expect of it.</summary>
public enum StorageKind
{
    /// <summary>It says nothing about a person.</summary>
    NotPersonal,

    /// <summary>It holds only an ID or a hash, which names no person once the record is erased.</summary>
    Pseudonymous,

    /// <summary>Personal. The scenario must add rows, and erasure and retention must delete them.</summary>
    Deleted,

    /// <summary>Personal. The scenario must add rows, and they may remain without their personal fields.</summary>
    Blanked,

    /// <summary>Personal, but the scenario cannot leave a row in it. It is still searched for markers.</summary>
    NotPlanted,
}
