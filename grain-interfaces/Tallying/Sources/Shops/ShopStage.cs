namespace Actors.Tallying;

/// <summary>Where the connection to a shop stands.</summary>
[GenerateSerializer, Alias("actors.tallying.shop-stage")]
public enum ShopStage
{
    Disconnected,

    /// <summary>There is a device, but no list has been chosen.</summary>
    Choosing,

    /// <summary>All orders are being read.</summary>
    Loading,
    Live,

    /// <summary>The event is over or archived. Polling resumes if that changes.</summary>
    Paused,

    /// <summary>The tickets are being deleted after a disconnection.</summary>
    Removing,
}
