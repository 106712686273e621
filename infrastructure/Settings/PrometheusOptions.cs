using System.Net;

namespace Actors.Settings;

/// <summary>The Prometheus scrape endpoint of this process.</summary>
[PerProcess]
public sealed class PrometheusOptions : ISettings
{
    public static string Section => "Prometheus";

    /// <summary>The address and port that serve /metrics, without authentication. Default: none.</summary>
    [NotSecret]
    public string? Listen { get; set; }

    public IEnumerable<string> Validate()
    {
        var isValid = Listen is null || (IPEndPoint.TryParse(Listen, out var endpoint) && endpoint.Port != 0);
        if (!isValid)
        {
            yield return $"Prometheus:Listen is '{Listen}', "
                + "but must be an address of this machine and a port such as 127.0.0.1:9464.";
        }
    }
}
