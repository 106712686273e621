using System.Reflection;
using Actors.Meetings;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Actors.Silo.Telemetry;

/// <summary>Metrics for Prometheus, and traces and metrics for an OTLP collector, as far as the settings ask for them.</summary>
internal static class OpenTelemetryExport
{
    private static readonly string[] StandardVariables =
    [
        "OTEL_EXPORTER_OTLP_ENDPOINT",
        "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
        "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT",
    ];

    private static readonly Type[] s_instruments =
    [
        typeof(TallyingInstruments),
        typeof(PrintingInstruments),
        typeof(MeetingInstruments),
        typeof(PermitInstruments),
        typeof(WebhookInstruments),
    ];

    /// <summary>Call it before any hosted service is added. False when nobody collects anything: nothing is added then.</summary>
    public static bool AddTelemetry(this IHostApplicationBuilder builder, ProcessRole role)
    {
        var (otlp, listen) = (builder.Services.Find<OtlpOptions>(), builder.Services.Find<PrometheusOptions>().Listen);
        var hasCollector =
            otlp.Endpoint is not null
            || StandardVariables.Any(name => !string.IsNullOrEmpty(builder.Configuration[name]));
        if (!hasCollector && listen is null)
        {
            return false;
        }

        var telemetry = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(resource =>
                resource
                    .AddService("actors", serviceVersion: ProgramVersion.Text, serviceInstanceId: ProcessInfo.OwnName)
                    .AddAttributes([new("role", role.ToString().ToLowerInvariant())])
                    .AddEnvironmentVariableDetector()
            )
            .WithMetrics(metrics =>
                metrics
                    // not System.Net.Http, whose labels are hosts that strangers name; Orleans has a label for each life of a silo
                    .AddMeter("Microsoft.AspNetCore.*", "System.Runtime", "Microsoft.Orleans", "Actors.*")
                    .AddView(instrument =>
                        instrument is { Meter.Name: "Microsoft.Orleans", Name: not "orleans-catalog-activations" }
                            ? MetricStreamConfiguration.Drop
                            : null
                    )
            );
        builder.Services.AddHostedService(services =>
        {
            // in this order: a counter's first 0 is lost while no provider listens
            services.GetRequiredService<MeterProvider>();
            Array.ForEach(s_instruments, type => services.GetService(type));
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
                metrics.AddOtlpExporter((exporter, _) => Apply(otlp, exporter, "v1/metrics"))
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
                    .AddOtlpExporter(exporter => Apply(otlp, exporter, "v1/traces"))
            );
        }

        return true;
    }

    /// <summary>What the settings leave out comes from the standard variables.</summary>
    private static void Apply(OtlpOptions otlp, OtlpExporterOptions exporter, string path)
    {
        if (otlp.Endpoint is { } endpoint)
        {
            exporter.Protocol =
                otlp.Protocol is OtlpProtocol.Grpc ? OtlpExportProtocol.Grpc : OtlpExportProtocol.HttpProtobuf;
            exporter.Endpoint =
                otlp.Protocol is OtlpProtocol.Grpc ? endpoint : new Uri($"{endpoint.AbsoluteUri.TrimEnd('/')}/{path}");
            exporter.Headers = otlp.Headers ?? exporter.Headers;
        }
    }
}

/// <summary>This program's version, as it was built.</summary>
internal static class ProgramVersion
{
    public static string Text { get; } =
        typeof(ProgramVersion)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
            ?.InformationalVersion.Split('+')[0]
        ?? "?";
}
