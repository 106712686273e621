using Actors.Api.Https;
using Actors.Api.Operations;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using QRCoder;

namespace Actors.Api.Hosting;

/// <summary>
/// Prints the API's addresses once it is listening and, with <c>--https</c>, how phones can trust its certificate.
/// </summary>
internal sealed class StartupAnnouncer(
    IServer server,
    InitialAdminToken adminToken,
    InitialAdminLink adminLink,
    HttpsOptions https,
    OrganisationProvider organisations,
    LocalCertificate certificate,
    MachineNamesSource names,
    LocalNetwork network
) : IHostedLifecycleService
{
    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        var addresses = server.Features.Get<IServerAddressesFeature>()?.Addresses.ToArray() ?? [];
        var bindings = Array.ConvertAll(addresses, BindingAddress.Parse);
        var adminMessage = await UnlessStorageFailsAsync(adminToken.EnsureExistsAsync(cancellationToken));
        var linkMessage = await UnlessStorageFailsAsync(
            adminLink.CreateIfNeededAsync(GetPublicUrl(bindings), cancellationToken)
        );
        var lines = bindings.Zip(addresses, DescribeAddress).ToList();
        if (bindings.Length > 0)
        {
            lines.Add($"Staff sign in at {GetPublicUrl(bindings)}/console");
        }

        if (linkMessage is not null && bindings.Length > 0)
        {
            lines.Add(linkMessage);
        }

        if (adminMessage is not null)
        {
            lines.Add(adminMessage);
        }

        if (https.Enabled && bindings.Length > 0)
        {
            lines.AddRange(GetTrustInstructions(bindings));
        }

        var local = network.GetStatus();
        if (local.Access is { } access)
        {
            lines.Add($"Actors is open to the local network at {access.BaseUrl}");
        }

        lines.AddRange(local.Warnings.Select(warning => warning.ToString()));

        // Print everything in one write, so that log lines cannot appear in the middle.
        await Console.Out.WriteLineAsync(string.Join(Environment.NewLine, lines), cancellationToken);
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>With a full disk or a damaged database, the process must still start, to say what is wrong.</summary>
    private static async Task<string?> UnlessStorageFailsAsync(Task<string?> message)
    {
        try
        {
            return await message;
        }
        catch (IOException exception) when (Failures.IsDependencyUnavailable(exception))
        {
            return $"The first sign-in was not prepared. If you need it, fix this and restart: {exception.Message}";
        }
    }

    private static string DescribeAddress(BindingAddress binding, string address)
    {
        // A wildcard address such as http://[::]:5080 cannot be opened in a browser.
        return IsWildcard(binding)
            ? $"Actors is at {binding.Scheme}://localhost:{binding.Port} (and every address of this machine)"
            : $"Actors is at {address}";
    }

    private string[] GetTrustInstructions(BindingAddress[] bindings)
    {
        // Create the certificate now instead of on the first connection. Its file then exists when the path is printed,
        // and any error stops the startup.
        _ = certificate.Current;
        if (TrustEndpoints.FindPageUrl(bindings, names()) is not { } page)
        {
            return [$"Phones must trust the certificate {certificate.AuthorityPath} once."];
        }

        return
        [
            "",
            $"On each phone in this network, open {page} once to trust this server. Then use {GetPublicUrl(bindings)}",
            $"Before you trust it, compare the certificate's SHA-256 fingerprint: {certificate.AuthorityFingerprint}",
            new AsciiQRCode(QRCodeGenerator.GenerateQrCode(page, QRCodeGenerator.ECCLevel.L)).GetGraphicSmall(
                drawQuietZones: true
            ),
        ];
    }

    /// <summary>
    /// Returns the base URL for links. In order of preference, this is the public address, an HTTPS URL that phones
    /// can open (with <c>--https</c>), or the first listen address.
    /// </summary>
    private string GetPublicUrl(BindingAddress[] bindings)
    {
        if (organisations.Current.PublicUrl is { } url)
        {
            return url;
        }

        if (https.Enabled && Array.Find(bindings, binding => binding.Scheme == "https") is { } secure)
        {
            return $"https://{names().ReachableHost}:{secure.Port}";
        }

        if (bindings.Length == 0)
        {
            return "";
        }

        var first = bindings[0];
        var host = IsWildcard(first) ? "localhost" : first.Host;
        return $"{first.Scheme}://{host}:{first.Port}";
    }

    private static bool IsWildcard(BindingAddress binding) => binding.Host is "*" or "+" or "[::]" or "0.0.0.0";
}
