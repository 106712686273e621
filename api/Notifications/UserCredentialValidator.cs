namespace Actors.Api.Notifications;

/// <summary>Keeps a user's connections open until the token expires or its signing key is revoked.</summary>
internal sealed class UserCredentialValidator(UserTokenKeys keys, TimeProvider time) : ICredentialValidator
{
    public async ValueTask<bool> AcceptsAsync(Credential credential) =>
        credential is UserCredential user
        && time.GetUtcNow() < user.ExpiresAt
        && await keys.IsValidAsync(user.KeyGeneration, CancellationToken.None);
}
