namespace Actors.Tallying.Ticketing;

/// <summary>What a new name or email address means for a ticket, from the least to the most drastic change.</summary>
public enum HolderChange
{
    /// <summary>The person is the same, so the ticket keeps its code.</summary>
    None,
    LikelyCorrection,
    LikelyTransfer,

    /// <summary>The person is another, so the former holder's code must stop working.</summary>
    Transfer,
}
