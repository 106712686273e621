namespace Actors.Api.Tallying.Sources;

/// <summary>Where a value has changed since the last import, if a file and a ticket disagree about it.</summary>
internal enum ChangeOrigin
{
    /// <summary>Only the file has changed, or the two agree. The file's value is imported.</summary>
    File,

    /// <summary>Staff have changed the ticket, and the file says what it said before.</summary>
    Desk,

    /// <summary>The ticket has a value that no import is known to have written.</summary>
    Unknown,

    Both,
}
