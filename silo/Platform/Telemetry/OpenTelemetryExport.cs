using Actors.Http;
using Actors.Operations;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Actors.Silo.Telemetry;

/// <summary>Configures the Prometheus endpoint and the OTLP export of traces and metrics.</summary>
public static class OpenTelemetryExport
{
    private static readonly string[] s_otlpEndpointVariables =
    [
        "OTEL_EXPORTER_OTLP_ENDPOINT",
        "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
        "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT",
    ];

    private static readonly string[] s_otlpCertificateVariables =
    [
        "OTEL_EXPORTER_OTLP_CERTIFICATE",
        "OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE",
    ];

    /// <summary>Adds OpenTelemetry. Must be called before any hosted service is registered.</summary>
    /// <returns>False if no exporter is configured, in which case nothing is registered.</returns>
    public static bool AddTelemetry(this IHostApplicationBuilder builder, ProcessRole role)
    {
        var otlp = builder.Services.GetSettings<OtlpOptions>();
        var listen = builder.Services.GetSettings<PrometheusOptions>().Listen;
        var hasCollector =
            otlp.Endpoint is not null
            || s_otlpEndpointVariables.Any(name => !string.IsNullOrEmpty(builder.Configuration[name]));
        if (!hasCollector && listen is null)
        {
            return false;
        }

        var telemetry = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(resource =>
                resource
                    .AddService(
                        "actors",
                        serviceVersion: ProgramVersion.Text,
                        serviceInstanceId: ProcessInfo.CurrentName
                    )
                    .AddAttributes([new("role", role.ToString().ToLowerInvariant())])
                    .AddEnvironmentVariableDetector()
            )
            .WithMetrics(metrics =>
                metrics
                    // Keep the number of time series bounded. The System.Net.Http meter is omitted, because its labels
                    // are user-supplied host names. Most Orleans metrics are dropped, because every silo restart would
                    // create new series.
                    .AddMeter("Microsoft.AspNetCore.*", "System.Runtime", "Microsoft.Orleans", "Actors.*")
                    .AddView(instrument =>
                        instrument is { Meter.Name: "Microsoft.Orleans", Name: not "orleans-catalog-activations" }
                            ? MetricStreamConfiguration.Drop
                            : null
                    )
            );
        builder.Services.AddHostedService(services =>
        {
            // Create the MeterProvider before the counters. Otherwise their initial zero would not be exported.
            services.GetRequiredService<MeterProvider>();
            foreach (var instruments in services.GetServices<InstrumentSet>())
            {
                services.GetRequiredService(instruments.Service);
            }

            return ActivatorUtilities.CreateInstance<ProcessMetrics>(services);
        });
        if (listen is not null)
        {
            telemetry.WithMetrics(metrics =>
                metrics.AddPrometheusExporter(exporter =>
                {
                    exporter.ScopeInfoEnabled = false;
                    exporter.ResourceConstantLabels = name => name is "role";
                })
            );
        }

        if (hasCollector)
        {
            telemetry.WithMetrics(metrics =>
                metrics.AddOtlpExporter((exporter, _) => ConfigureExporter(builder, exporter, "v1/metrics"))
            );
            telemetry.WithTracing(traces =>
                traces
                    .AddSource(
                        "Microsoft.Orleans.Application",
                        "Microsoft.Orleans.Lifecycle",
                        "Microsoft.Orleans.Storage",
                        "System.Net.Http",
                        "Actors.*"
                    )
                    .SetSampler(new RequestSampler(otlp.TraceRatio))
                    .AddProcessor(new SpanScrubber())
                    .AddOtlpExporter(exporter => ConfigureExporter(builder, exporter, "v1/traces"))
            );
        }

        return true;
    }

    /// <summary>Applies the Otlp settings. Unset values fall back to the standard OTEL_* variables.</summary>
    private static void ConfigureExporter(IHostApplicationBuilder builder, OtlpExporterOptions exporter, string path)
    {
        // Only the exporter's own client applies its certificate variables.
        if (s_otlpCertificateVariables.All(name => string.IsNullOrEmpty(builder.Configuration[name])))
        {
            var outbound = OutboundConnections.Create(builder.Services.GetSettings<OutboundOptions>());
            exporter.HttpClientFactory = () =>
                new HttpClient(outbound.CreateHandler(handler => handler.AllowAutoRedirect = true))
                {
                    Timeout = TimeSpan.FromMilliseconds(exporter.TimeoutMilliseconds),
                };
        }

        var otlp = builder.Services.GetSettings<OtlpOptions>();
        if (otlp.Endpoint is { } endpoint)
        {
            exporter.Protocol =
                otlp.Protocol is OtlpProtocol.Grpc ? OtlpExportProtocol.Grpc : OtlpExportProtocol.HttpProtobuf;
            exporter.Endpoint =
                otlp.Protocol is OtlpProtocol.Grpc ? endpoint : new Uri($"{otlp.GetHttpBaseUrl()}/{path}");
            exporter.Headers = otlp.Headers ?? exporter.Headers;
        }
    }
}
