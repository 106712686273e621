namespace Actors.Api.Auth;

/// <summary>The access that <see cref="StaffActions"/> has granted to a caller.</summary>
public sealed class StaffAccess
{
    private readonly Caller _caller;
    private readonly AuditTrail _audit;

    internal StaffAccess(Caller caller, AuditTrail audit)
    {
        _caller = caller;
        _audit = audit;
    }

    /// <inheritdoc cref="AuditTrail.AddAccessAsync"/>
    public Task RecordReadAsync(AuditAction action, AuditDetails? collection = null, AuditDetails? subject = null) =>
        _audit.AddAccessAsync(_caller, action, collection, subject);
}
