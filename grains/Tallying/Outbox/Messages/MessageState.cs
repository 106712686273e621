namespace Actors.Tallying.Outbox;

/// <summary>Whether a message's emails may be sent.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
internal enum MessageState
{
    /// <summary>Its recipients are being stored. It has not been acknowledged, and is not listed.</summary>
    Preparing = 0,
    Released = 1,
    Stopped = 2,
}
