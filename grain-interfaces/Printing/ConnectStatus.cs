namespace Actors.Printing;

/// <summary>The status of a connection attempt.</summary>
[GenerateSerializer, Alias("actors.printing.connect-status")]
public enum ConnectStatus
{
    /// <summary>The connection is now the active one.</summary>
    Connected = 0,

    /// <summary>Another connection is active and is being probed. Retry shortly.</summary>
    Asked = 1,

    /// <summary>Another connection is active and responded to the probe.</summary>
    Taken = 2,
}
