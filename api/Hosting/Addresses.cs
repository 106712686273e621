using Actors.Api.Https;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace Actors.Api.Hosting;

/// <summary>Where the server listens.</summary>
internal static class Addresses
{
    public const int DefaultPort = 5080;

    /// <summary>
    /// What a connection buffers while its request is not being read. The default of 1 MiB would add up over many
    /// connections, outside the <see cref="BodyBudget"/>.
    /// </summary>
    private const int ReadAheadBytes = 64 << 10;

    /// <summary>The same for HTTP/2, where it also limits an upload to this much per round trip.</summary>
    private const int Http2WindowBytes = 256 << 10;

    private static readonly string[] OtherKeys = ["http_ports", "https_ports", "Kestrel:Endpoints"];

    /// <summary>Settles the addresses; with <c>--https</c> one for https is added. Says what is wrong with those given.</summary>
    public static IReadOnlyList<string> AddAddresses(this WebApplicationBuilder builder, HttpsOptions https)
    {
        var configuration = builder.Configuration;
        var given = configuration[WebHostDefaults.ServerUrlsKey];
        var elsewhere = OtherKeys.Any(key => configuration.GetSection(key).Exists());
        if (given is null && elsewhere && !https.Enabled)
        {
            return [];
        }

        // phones must reach a server that was made for them; without https only this machine has use for it
        var urls = (given ?? $"http://{(https.Enabled ? "*" : "localhost")}:{DefaultPort}")
            .Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .ToList();
        var problems = urls.Where(url => !IsAddress(url))
            .Select(url => $"urls has '{url}', which is no address such as http://localhost:{DefaultPort}.")
            .ToList();
        if (problems.Count > 0)
        {
            return problems;
        }

        var secure = urls.Exists(url => url.StartsWith("https:", StringComparison.OrdinalIgnoreCase));
        if (https.Enabled && !secure)
        {
            urls.Add($"https://{BindingAddress.Parse(urls[0]).Host}:{https.Port}");
        }
        else if (secure && !https.Enabled && !configuration.GetSection("Kestrel:Certificates:Default").Exists())
        {
            return
            [
                "urls has an https address, but there is no certificate: name one by Kestrel:Certificates:Default:Path, or let --https make one.",
            ];
        }

        builder.WebHost.UseUrls([.. urls]);
        return [];
    }

    /// <summary>What one connection may cost.</summary>
    public static void AddKestrel(this WebApplicationBuilder builder)
    {
        builder.WebHost.UseKestrelHttpsConfiguration();
        // a request that has not ended by then is cut: whoever stops a process kills it after some 10 to 30 seconds
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(5));
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.MaxReadBufferSize = ReadAheadBytes);
        builder
            .Services.AddOptions<KestrelServerOptions>()
            .Configure<LimitsOptions, HttpsOptions>(
                (kestrel, limits, https) =>
                {
                    kestrel.AddServerHeader = false;
                    kestrel.Limits.MaxRequestBodySize = limits.BodyBytes;
                    kestrel.Limits.Http2.InitialConnectionWindowSize = Http2WindowBytes;
                    kestrel.Limits.Http2.InitialStreamWindowSize = Http2WindowBytes / 2;
                    kestrel.Limits.MaxRequestHeadersTotalSize = 16 << 10;
                    kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(15);
                    // a body that trickles for ever ends here
                    kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(240, gracePeriod: TimeSpan.FromSeconds(10));
                    if (https.Enabled)
                    {
                        var certificate = kestrel.ApplicationServices.GetRequiredService<LocalCertificate>();
                        kestrel.ConfigureHttpsDefaults(defaults =>
                            defaults.ServerCertificateSelector = (_, _) => certificate.Current
                        );
                    }
                }
            );
    }

    private static bool IsAddress(string url)
    {
        try
        {
            var address = BindingAddress.Parse(url);
            return address.Scheme.ToLowerInvariant() is "http" or "https"
                && (address.IsUnixPipe || address is { Port: >= 0 and <= 65535, Host.Length: > 0, PathBase.Length: 0 });
        }
        catch (FormatException)
        {
            return false;
        }
    }
}

/// <summary>The address by which the world reaches this server, without a slash at its end.</summary>
internal sealed class PublicAddress(PublicOptions options)
{
    /// <summary>The setting's, or else the one by which this request came; a proxy may hand on any scheme that a visitor made up.</summary>
    public string Of(HttpRequest request) =>
        options.Url?.GetLeftPart(UriPartial.Authority)
        ?? $"{(request.IsHttps ? "https" : "http")}://{request.Host.ToUriComponent()}";
}
