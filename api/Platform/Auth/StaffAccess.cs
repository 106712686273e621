using System.Runtime.CompilerServices;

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
    public Task RecordReadAsync(string collection = "", string subject = "", [CallerMemberName] string action = "") =>
        _audit.AddAccessAsync(_caller, collection, subject, action);
}
