namespace Actors.Api.Notifications;

/// <summary>Shows how the stored secrets are protected, and rotates the key of user and device tokens.</summary>
internal sealed class SecretsService(SecretCipher cipher, UserTokenKeys keys, StaffActions actions, TimeProvider time)
{
    public async Task<SecretsInfo> GetSecretsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        return Describe(await keys.ReadAsync(cancellationToken));
    }

    public Task<SecretsInfo> RotateUserTokenKeyAsync(
        Caller caller,
        RotateUserTokenKeyRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PushAudit.RotateUserTokenKey,
            Scopes.Admin,
            $"grace period in days: {request.GraceDays}",
            async () =>
            {
                ProblemException.ThrowIfInvalid(request);
                var grace = TimeSpan.FromDays(request.GraceDays);
                return Describe(await keys.RotateAsync(grace, cancellationToken));
            }
        );

    private SecretsInfo Describe(UserTokenKeyRing ring)
    {
        var graceEnd = ring.Retired.Where(key => key.IsValidAt(time.GetUtcNow())).Max(key => key.ValidUntil);
        return new(cipher.IsEncrypting, ring.RotatedAt, graceEnd);
    }
}
