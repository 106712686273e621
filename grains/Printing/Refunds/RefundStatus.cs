namespace Actors.Printing;

/// <summary>What became of a request for a refund. A status only ever changes to a higher one.</summary>
public enum RefundStatus
{
    /// <summary>Staff have not answered yet.</summary>
    Requested = 0,

    /// <summary>Staff declined the request. They can still refund the print.</summary>
    Declined = 1,

    /// <summary>The print was refunded, or its job was cancelled before it was charged.</summary>
    Granted = 2,
}
