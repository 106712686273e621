namespace Actors.Api.Auth;

/// <summary>Gives the operator a one-time link that creates the first administrator's account.</summary>
/// <remarks>
/// Like the first admin token, the link goes only to an interactive terminal and to a file that only the owner of the
/// data folder can read. Each process creates its own link. All of them stop working once any account exists.
/// </remarks>
internal sealed class InitialAdminLink(
    StaffLinkStore linkStore,
    AccountLinks links,
    AccountOptions options,
    OidcOptions provider,
    DataOptions data
)
{
    public const string FileName = "admin-link";
    private static readonly TimeSpan s_lifetime = TimeSpan.FromDays(1);

    public bool IsOffered => options.Enabled && !provider.IsActive;

    /// <summary>Creates a link if there is no account yet.</summary>
    /// <returns>A message for the operator if a link was created, otherwise null.</returns>
    public async Task<string?> CreateIfNeededAsync(string baseUrl, CancellationToken cancellationToken)
    {
        var path = Path.Combine(data.FullPath, FileName);
        var (link, url) = links.Create(baseUrl + AccountLinks.SetupPath, s_lifetime);
        if (!IsOffered || !await linkStore.TryAddSetupLinkAsync(link, cancellationToken))
        {
            File.Delete(path);
            return null;
        }

        // The temporary file is named after this process, because another one may share the folder.
        var tempPath = $"{path}.{Environment.ProcessId}";
        OwnerOnlyFile.Write(tempPath, url + "\n");
        File.Move(tempPath, path, overwrite: true);

        // Redirected output usually ends up in a log, which must not contain the secret.
        return Console.IsOutputRedirected
            ? $"To create the administrator's account, open the link in {path} within 24 hours"
            : $"To create the administrator's account, open this link within 24 hours:\n  {url}";
    }
}
