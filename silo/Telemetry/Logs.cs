using Actors.Silo.Hosting;
using Microsoft.Extensions.Configuration.Memory;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Silo.Telemetry;

/// <summary>Configures console logging.</summary>
public static class Logs
{
    // These have the lowest priority, so any configuration file, environment variable or argument overrides them.
    private static readonly Dictionary<string, string?> s_defaults = new(StringComparer.Ordinal)
    {
        ["Logging:LogLevel:Microsoft"] = "Warning",
        ["Logging:LogLevel:Orleans"] = "Warning",
        ["Logging:LogLevel:Polly"] = "Warning",
        // Orleans logs the ring range changes of this grain service under the service's category.
        ["Logging:LogLevel:Actors.Silo.Hosting.DatabaseWitness"] = "Warning",
        // The caller receives these errors. During a database outage, each failed call would be logged several times.
        ["Logging:LogLevel:Orleans.Grain"] = "Critical",
        ["Logging:LogLevel:Orleans.Storage"] = "Critical",
        [$"Logging:LogLevel:{typeof(OutageAwareGrainStorage).FullName}"] = "Critical",
        // Warns at every startup that server GC is disabled, which is intentional.
        ["Logging:LogLevel:Orleans.Runtime.Silo"] = "Error",
        // Its first check reports a false stall, because it measures from the machine's boot time.
        ["Logging:LogLevel:Orleans.Runtime.Watchdog"] = "Error",
        ["Logging:LogLevel:Actors.Api.Auth.TokenAuthenticationHandler"] = "Warning",
        // Would duplicate rejected requests, which are already in the response and in the request log.
        ["Logging:LogLevel:Microsoft.AspNetCore.Diagnostics"] = "Error",
        ["Logging:Console:FormatterName"] = LineFormatter.FormatterName,
    };

    /// <summary>Adds console logging with the single-line formatter, secret masking and default log levels.</summary>
    public static void AddLogs(this IHostApplicationBuilder builder, LogLevel level = LogLevel.Information)
    {
        builder.Configuration.Sources.Insert(
            0,
            new MemoryConfigurationSource
            {
                InitialData = s_defaults.Append(new("Logging:LogLevel:Default", $"{level}")),
            }
        );
        // Set the formatter explicitly, because the slim host selects one before it reads the configuration.
        builder
            .Logging.AddConsole(console =>
                console.FormatterName = builder.Configuration["Logging:Console:FormatterName"]
            )
            .AddConsoleFormatter<LineFormatter, ConsoleFormatterOptions>();
        var formatters = builder.Services.Where(service => service.ServiceType == typeof(ConsoleFormatter)).ToList();
        foreach (var format in formatters)
        {
            builder.Services.Remove(format);
            builder.Services.AddSingleton<ConsoleFormatter>(services => new MaskedFormatter(
                (ConsoleFormatter)ActivatorUtilities.CreateInstance(services, format.ImplementationType!)
            ));
        }

        // The framework's request log prints full URLs, which contain secret UUIDs. At any level other than None, it
        // also allocates an Activity for every request.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
    }
}
