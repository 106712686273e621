using Actors.Api.Https;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace Actors.Api.Hosting;

/// <summary>Configures Kestrel's listen addresses and connection limits.</summary>
public static class KestrelSetup
{
    public const int DefaultPort = 5080;

    /// <summary>
    /// How many bytes Kestrel buffers per connection before the application reads them. The default of 1 MiB would use
    /// too much memory with many connections, because the <see cref="BodyBudget"/> does not cover these buffers.
    /// </summary>
    private const int ReadAheadBytes = 64 << 10;

    /// <summary>
    /// The HTTP/2 flow control window, which bounds the unread data per connection. It also limits an upload to this
    /// many bytes per round trip.
    /// </summary>
    private const int Http2WindowBytes = 256 << 10;

    private static readonly string[] s_otherAddressKeys = ["http_ports", "https_ports", "Kestrel:Endpoints"];

    /// <summary>Sets the listen addresses, and adds an HTTPS address for <c>--https</c>.</summary>
    /// <returns>An error message for each invalid address.</returns>
    public static IReadOnlyList<string> AddAddresses(this WebApplicationBuilder builder, HttpsOptions https)
    {
        var configuration = builder.Configuration;
        var configured = configuration[WebHostDefaults.ServerUrlsKey];
        var isConfiguredElsewhere = s_otherAddressKeys.Any(key => configuration.GetSection(key).Exists());
        if (configured is null && isConfiguredElsewhere && !https.Enabled)
        {
            return [];
        }

        // Listen on all interfaces with --https, which is meant for phones. Otherwise listen only on localhost.
        var defaultHost = https.Enabled ? "*" : "localhost";
        var urls = (configured ?? $"http://{defaultHost}:{DefaultPort}")
            .Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .ToList();
        var problems = urls.Where(url => !IsValidListenAddress(url))
            .Select(url => $"urls has '{url}', which is not a valid address. Example: http://localhost:{DefaultPort}.")
            .ToList();
        if (problems.Count > 0)
        {
            return problems;
        }

        var hasHttpsUrl = urls.Exists(url => url.StartsWith("https:", StringComparison.OrdinalIgnoreCase));
        if (https.Enabled && !hasHttpsUrl)
        {
            urls.Add($"https://{BindingAddress.Parse(urls[0]).Host}:{https.Port}");
        }
        else if (hasHttpsUrl && !https.Enabled && !configuration.GetSection("Kestrel:Certificates:Default").Exists())
        {
            return
            [
                "urls has an https address, but no certificate is configured. "
                    + "Set Kestrel:Certificates:Default:Path, or use --https to generate one.",
            ];
        }

        builder.WebHost.UseUrls([.. urls]);
        return [];
    }

    /// <summary>Configures Kestrel's size limits, timeouts and certificate.</summary>
    public static void AddKestrel(this WebApplicationBuilder builder)
    {
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.Services.AddSingleton<CertificateFiles>();
        builder.Services.AddHostedService(provider => provider.GetRequiredService<CertificateFiles>());

        // Abort unfinished requests well before a process manager kills the process, typically after 10 to 30 seconds.
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(5));
        builder.Services.AddConnectionLimits(builder.Services.GetSettings<LimitsOptions>());
        builder
            .Services.AddOptions<KestrelServerOptions>()
            .Configure<HttpsOptions>(
                (kestrel, https) =>
                {
                    if (https.Enabled)
                    {
                        var certificate = kestrel.ApplicationServices.GetRequiredService<LocalCertificate>();
                        kestrel.ConfigureHttpsDefaults(defaults =>
                            defaults.ServerCertificateSelector = (_, _) => certificate.Current
                        );
                    }
                    else
                    {
                        var files = kestrel.ApplicationServices.GetRequiredService<CertificateFiles>();
                        kestrel.ConfigureHttpsDefaults(defaults =>
                            defaults.OnAuthenticate = (_, handshake) => files.Apply(handshake)
                        );
                    }
                }
            );
    }

    /// <summary>Configures the size limits and timeouts that every Kestrel host of this process applies.</summary>
    internal static void AddConnectionLimits(this IServiceCollection services, LimitsOptions limits)
    {
        services.Configure<SocketTransportOptions>(sockets => sockets.MaxReadBufferSize = ReadAheadBytes);
        services.Configure<KestrelServerOptions>(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = limits.BodyBytes;
            kestrel.Limits.Http2.InitialConnectionWindowSize = Http2WindowBytes;
            kestrel.Limits.Http2.InitialStreamWindowSize = Http2WindowBytes / 2;
            kestrel.Limits.MaxRequestHeadersTotalSize = 16 << 10;
            kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(15);
            // Drop clients that send the body very slowly.
            kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(240, gracePeriod: TimeSpan.FromSeconds(10));
        });
    }

    private static bool IsValidListenAddress(string url)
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
