using Actors.Http;

namespace Actors.Settings;

/// <summary>The OTLP export of traces and metrics. The standard OTEL_EXPORTER_OTLP_ variables also work.</summary>
[PerProcess]
public sealed class OtlpOptions : ISettings
{
    public static string Section => "Otlp";

    /// <summary>The collector's URL, such as http://localhost:4317. Default: none, so nothing is exported.</summary>
    public Uri? Endpoint { get; set; }

    /// <summary>The transport protocol, grpc or httpprotobuf. Default: grpc.</summary>
    public OtlpProtocol Protocol { get; set; }

    /// <summary>Headers to send to the collector, as comma-separated <c>name=value</c> pairs. Default: none.</summary>
    public string? Headers { get; set; }

    /// <summary>The fraction of requests that are traced, from 0 to 1. Default: 1.</summary>
    [Range(0.0, 1.0, ErrorMessage = "{0} must be from {1} to {2}")]
    public double TraceRatio { get; set; } = 1;

    /// <summary>Returns the collector's URL without the path of one signal, which vendors often include.</summary>
    public string GetHttpBaseUrl() =>
        TypedAddress.RemoveSuffix(new(TypedAddress.RemoveSuffix(Endpoint!, "/v1/traces")), "/v1/metrics");
}
