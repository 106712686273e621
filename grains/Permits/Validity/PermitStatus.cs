namespace Actors.Permits;

/// <summary>Whether a permit is valid today and, if not, why.</summary>
public enum PermitStatus
{
    Valid,
    Upcoming,
    Expired,
    Withdrawn,
}
