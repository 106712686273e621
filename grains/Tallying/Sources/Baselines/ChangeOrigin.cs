namespace Actors.Tallying.Sources;

/// <summary>Where a value has changed if a source and a ticket disagree about it.</summary>
internal enum ChangeOrigin
{
    /// <summary>Only the file or shop has changed, so its value applies.</summary>
    Source,

    /// <summary>Staff have changed the ticket, and the source says what it said before.</summary>
    Here,

    /// <summary>The ticket has a value that the source is not known to have written.</summary>
    Unknown,

    Both,
}
