using Actors.Api.Cli;
using Actors.Api.Https;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using QRCoder;

namespace Actors.Api.Hosting;

/// <summary>Once the server listens: tells people where, and how phones can trust it, and commands on this machine how to reach it.</summary>
internal sealed class Announcement(
    IServer server,
    AdminToken adminToken,
    RunningServer running,
    HttpsOptions https,
    PublicOptions publicOptions,
    LocalCertificate certificate
) : IHostedLifecycleService
{
    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        var addresses = server.Features.Get<IServerAddressesFeature>()?.Addresses.ToArray() ?? [];
        var bindings = Array.ConvertAll(addresses, BindingAddress.Parse);
        var admin = await adminToken.EnsureAsync(cancellationToken);
        running.Write(addresses, PublicUrl(bindings));
        string[] lines =
        [
            // nobody can open http://[::]:5080
            .. bindings.Zip(addresses, (binding, address) =>
                $"Actors is at {(IsEverywhere(binding) ? $"{binding.Scheme}://localhost:{binding.Port} (and every address of this machine)" : address)}"
            ),
            .. bindings.Take(1).Select(_ => $"Staff sign in at {PublicUrl(bindings)}/console"),
            .. admin is null ? Array.Empty<string>() : [admin],
            .. https.Enabled && bindings.Length > 0 ? TrustLines(bindings) : [],
        ];
        // in one piece, so that logs do not come in between
        await Console.Out.WriteLineAsync(string.Join(Environment.NewLine, lines));
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken)
    {
        running.Delete();
        return Task.CompletedTask;
    }

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private string[] TrustLines(BindingAddress[] bindings)
    {
        // made now and not at the first connection: the file is there once its path is told, and what prevents it stops the start
        _ = certificate.Current;
        if (Array.Find(bindings, binding => binding.Scheme == "http") is not { } plain)
        {
            return [$"Phones must trust the certificate {certificate.AuthorityPath} once."];
        }

        var page = $"http://{OwnHost()}:{plain.Port}/ca";
        return
        [
            "",
            $"On a phone of this network, open {page} once, to trust this server; from then on use {PublicUrl(bindings)}",
            $"Before you trust it, compare the certificate's SHA-256 fingerprint: {certificate.AuthorityFingerprint}",
            new AsciiQRCode(QRCodeGenerator.GenerateQrCode(page, QRCodeGenerator.ECCLevel.L)).GetGraphicSmall(
                drawQuietZones: true
            ),
        ];
    }

    /// <summary>The address for links: the setting's, with <c>--https</c> one that phones can open, else this machine's own.</summary>
    private string PublicUrl(BindingAddress[] bindings) =>
        publicOptions.Url is { } url ? url.GetLeftPart(UriPartial.Authority)
        : https.Enabled && Array.Find(bindings, binding => binding.Scheme == "https") is { } secure
            ? $"https://{OwnHost()}:{secure.Port}"
        : bindings is [var first, ..]
            ? $"{first.Scheme}://{(IsEverywhere(first) ? "localhost" : first.Host)}:{first.Port}"
        : "";

    private static bool IsEverywhere(BindingAddress binding) => binding.Host is "*" or "+" or "[::]" or "0.0.0.0";

    private string OwnHost()
    {
        var host = MachineNames.Current(https, publicOptions).Reachable.FirstOrDefault()?.ToString() ?? "localhost";
        return host.Contains(':', StringComparison.Ordinal) ? $"[{host}]" : host;
    }
}
