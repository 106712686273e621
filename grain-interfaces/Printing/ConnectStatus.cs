namespace Actors.Printing;

/// <summary>The status of a connection attempt.</summary>
[GenerateSerializer, Alias("actors.printing.connect-status")]
public enum ConnectStatus
{
    /// <summary>The connection is now the active one.</summary>
    Connected = 0,

    /// <summary>Another connection is active and is being pinged to see whether it is alive. Retry shortly.</summary>
    Asked = 1,

    /// <summary>The new connection is rejected, because the active connection responded to the ping.</summary>
    Taken = 2,
}
