namespace Actors.Permits;

/// <summary>Which permits a list shows: those with one <see cref="PermitStatus"/>, or those to renew.</summary>
public enum PermitFilter
{
    Valid,

    /// <summary>
    /// In its last term, which ends within <see cref="PermitRegister.ExpiringDays"/>. Permits from a source are left
    /// out, because their renewal is an unrelated dossier.
    /// </summary>
    Expiring,
    Upcoming,
    Expired,
    Withdrawn,
}
