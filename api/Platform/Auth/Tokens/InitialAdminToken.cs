namespace Actors.Api.Auth;

/// <summary>
/// Creates the installation's first admin token. It comes from the Admin:Token setting. Without that setting, it is
/// generated at the first start and saved in the data folder.
/// </summary>
public sealed class InitialAdminToken(TokenService tokens, DataOptions data, AdminOptions admin)
{
    public const string Name = "admin";
    private const string FileName = "admin-token";

    /// <summary>Deletes the admin-token file if its token is not in the database. Call it after a restore.</summary>
    public static async Task DeleteStaleFileAsync(DataOptions data, TokenStore store)
    {
        var path = Path.Combine(data.FullPath, FileName);
        if (!File.Exists(path))
        {
            return;
        }

        var secret = (await File.ReadAllTextAsync(path)).Trim();
        var token = await store.FindByHashAsync(TokenSecret.Hash(secret).AsMemory(), CancellationToken.None);
        if (token is null)
        {
            File.Delete(path);
        }
    }

    /// <summary>Ensures that an admin token exists.</summary>
    /// <returns>A message for the operator if a token was generated or does not work, otherwise null.</returns>
    public async Task<string?> EnsureExistsAsync(CancellationToken cancellationToken)
    {
        if (admin.Token is { } configured)
        {
            return await tokens.EnsureAdminAsync(configured, cancellationToken)
                ? null
                : "The token in Admin:Token was revoked or replaced. Remove the setting, or give it a new value.";
        }

        if (await tokens.HasAdminTokenAsync(cancellationToken))
        {
            return null;
        }

        var secret = TokenSecret.Create();
        var path = Path.Combine(data.FullPath, FileName);

        // Write the file before the database row. Otherwise a crash in between would leave an admin token whose secret
        // is lost. The temporary file is named after this process, because another one may share the folder.
        var tempPath = $"{path}.{Environment.ProcessId}";
        OwnerOnlyFile.Write(tempPath, secret + "\n");
        if (!await tokens.CreateFirstAdminAsync(secret, cancellationToken))
        {
            File.Delete(tempPath);
            return null;
        }

        File.Move(tempPath, path, overwrite: true);

        // Redirected output usually ends up in a log, which must not contain the secret.
        return Console.IsOutputRedirected
            ? $"An admin token was created and saved in {path}"
            : $"The admin token is shown only once. It is also saved in {path}:\n  {secret}";
    }
}
