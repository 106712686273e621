namespace Actors.Api.Auth;

/// <summary>Revalidates a module's own kind of credential. A connection is closed once no validator accepts it.</summary>
public interface ICredentialValidator
{
    /// <summary>Returns whether the credential is of this validator's kind and is still valid.</summary>
    ValueTask<bool> AcceptsAsync(Credential credential);
}
