namespace Actors.Browser.Tests.Faults;

/// <summary>The columns of the <see cref="FaultTable"/>.</summary>
public enum Fault
{
    /// <summary>Connections stay open, but nothing passes, as when a phone loses its signal.</summary>
    NetworkSilent,

    /// <summary>Every connection is reset.</summary>
    NetworkRefused,

    /// <summary>The API stops, and its reverse proxy answers 502. The API that starts later has lost its memory.</summary>
    ActorsStopped,

    /// <summary>PostgreSQL stops under a running silo and API process.</summary>
    DatabaseStopped,

    /// <summary>Another party that the page depends on is down, such as BigBlueButton or a print terminal.</summary>
    PartnerDown,

    /// <summary>The browser can store nothing more for the site.</summary>
    StorageFull,

    /// <summary>The device's date is 400 days behind.</summary>
    WrongDate,

    /// <summary>The sign-in session, token or link with which the page was opened has ended.</summary>
    SignInExpired,
}
