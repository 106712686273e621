using Actors.Api.Https;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Actors.Api.Operations;

/// <summary>Lets administrators replace a local certificate authority whose rights are too broad.</summary>
internal sealed class LocalAuthorityService(
    LocalAuthority authority,
    LocalCertificate certificate,
    LocalNetwork network,
    HttpsOptions https,
    MachineNamesSource names,
    IServer server,
    IEnumerable<IUnsyncedScanners> scanners,
    AccessExpiryService accessExpiry,
    StaffActions actions
)
{
    public async Task<IReadOnlyList<UnsyncedScanner>> ListUnsyncedAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.Admin);
        var unsynced = new List<UnsyncedScanner>();
        foreach (var source in scanners)
        {
            unsynced.AddRange(await source.ListAsync(caller, cancellationToken));
        }

        return unsynced;
    }

    /// <summary>Returns where phones get the current authority, or null if this process does not offer it.</summary>
    public AuthorityDownload? FindDownload(Caller caller)
    {
        actions.Authorize(caller, Scopes.Admin);
        if (!https.Enabled)
        {
            return network.GetStatus().Access is { } access ? new(access.CertificatePageUrl, access.Fingerprint) : null;
        }

        var addresses = server.Features.Get<IServerAddressesFeature>()?.Addresses ?? [];
        var page = TrustEndpoints.FindPageUrl(addresses.Select(BindingAddress.Parse), names());
        return new(page ?? certificate.AuthorityPath, certificate.AuthorityFingerprint) { IsFile = page is null };
    }

    /// <summary>Every phone must then be set up again, so only a permanent administrator may do this.</summary>
    /// <param name="accepted">The scanners that the caller has chosen not to wait for.</param>
    /// <exception cref="ProblemException">Another scanner has not synced, or there is nothing to replace.</exception>
    public Task ReplaceAsync(
        Caller caller,
        IReadOnlyList<UnsyncedScanner> accepted,
        CancellationToken cancellationToken
    )
    {
        AuditDetails about = authority.ReadState().Broad ?? "";
        if (accepted.Count > 0)
        {
            about += AuditDetails.FromString(", ") + AuditDetails.Words(Translatable("before all scanners had synced"));
        }

        return actions.RunAsync(caller, PlatformAudit.ReplaceAuthority, Scopes.Admin, about, async () =>
        {
            await accessExpiry.EnsurePermanentAsync(caller, cancellationToken);
            var unsynced = await ListUnsyncedAsync(caller, cancellationToken);
            if (unsynced.Except(accepted).Any())
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("Nothing was replaced, because the scanners in the list have not synced.")
                );
            }

            if (!certificate.TryReplaceBroadAuthority())
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("The certificate authority has already been replaced.")
                );
            }

            return true;
        });
    }

    /// <summary>Ends the reminder to remove the replaced authority from the phones.</summary>
    public Task ConfirmRemovalAsync(Caller caller) =>
        actions.RunAsync(
            caller,
            PlatformAudit.ConfirmAuthorityRemoval,
            Scopes.Admin,
            authority.ReadState().Replaced ?? "",
            () =>
            {
                authority.ForgetReplaced();
                return Task.FromResult(true);
            }
        );
}

/// <summary>Where phones get the local certificate authority.</summary>
/// <param name="Location">The URL of the page with the instructions, or the path of the certificate's file.</param>
internal sealed record AuthorityDownload(string Location, string Fingerprint)
{
    /// <summary>True if no plain HTTP port serves the page.</summary>
    public bool IsFile { get; init; }
}
