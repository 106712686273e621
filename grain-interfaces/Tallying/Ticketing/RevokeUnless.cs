namespace Actors.Tallying;

/// <summary>The cases in which a revocation spares a ticket. Its grains check them in the turn that revokes.</summary>
[Flags, GenerateSerializer, Alias("actors.tallying.revoke-unless")]
public enum RevokeUnless
{
    None = 0,

    /// <summary>The given certificate is a former holder's.</summary>
    Transferred = 1,

    /// <summary>The given certificate is no longer the current one, because it was lost or transferred.</summary>
    Replaced = 2,

    CheckedIn = 4,

    /// <summary>The ticket has a shop's barcode.</summary>
    Purchased = 8,
}
