using Actors.Silo.Hosting;
using Microsoft.Extensions.Configuration.Memory;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Silo.Telemetry;

/// <summary>Configures console logging.</summary>
public static class Logs
{
    // The default logging settings. Any configuration file, environment variable or argument overrides them.
    private static readonly Dictionary<string, string?> s_defaults = new(StringComparer.Ordinal)
    {
        ["Logging:LogLevel:Microsoft"] = "Warning",
        ["Logging:LogLevel:Orleans"] = "Warning",
        ["Logging:LogLevel:Polly"] = "Warning",
        // Suppress the routine "ring range changed" messages that Orleans logs under this grain service's category.
        ["Logging:LogLevel:Actors.Silo.Hosting.DatabaseWitness"] = "Warning",
        // Suppress grain and storage errors, because the caller already receives them. Otherwise a database outage
        // would log each failed call several times.
        ["Logging:LogLevel:Orleans.Grain"] = "Critical",
        ["Logging:LogLevel:Orleans.Storage"] = "Critical",
        [$"Logging:LogLevel:{typeof(OutageAwareGrainStorage).FullName}"] = "Critical",
        // Suppress the startup warning that server GC is disabled. It is disabled on purpose.
        ["Logging:LogLevel:Orleans.Runtime.Silo"] = "Error",
        // Suppress a false warning at startup that the process has stalled. The Orleans watchdog's first check wrongly
        // measures the time since the machine booted.
        ["Logging:LogLevel:Orleans.Runtime.Watchdog"] = "Error",
        ["Logging:LogLevel:Actors.Api.Auth.TokenAuthenticationHandler"] = "Warning",
        // Suppress warnings about rejected requests, which the response and the request log already report.
        ["Logging:LogLevel:Microsoft.AspNetCore.Diagnostics"] = "Error",
        // Suppress the error that is logged for every failed health probe. Its cause is logged elsewhere.
        ["Logging:LogLevel:Microsoft.Extensions.Diagnostics.HealthChecks"] = "Critical",
        ["Logging:LogLevel:Default"] = "Information",
        ["Logging:Console:FormatterName"] = LineFormatter.FormatterName,
    };

    /// <summary>Adds console logging with the single-line formatter, secret masking and default log levels.</summary>
    public static void AddLogs(this IHostApplicationBuilder builder)
    {
        builder.Configuration.Sources.Insert(0, new MemoryConfigurationSource { InitialData = s_defaults });
        // Set the formatter in code, because the host from CreateSlimBuilder would ignore the configured name.
        builder
            .Logging.AddConsole(console =>
                console.FormatterName = builder.Configuration["Logging:Console:FormatterName"]
            )
            .AddConsoleFormatter<LineFormatter, ConsoleFormatterOptions>();
        builder.Services.TryAddSingleton<SecretMasker>();
        var formatters = builder.Services.Where(service => service.ServiceType == typeof(ConsoleFormatter)).ToList();
        foreach (var format in formatters)
        {
            builder.Services.Remove(format);
            builder.Services.AddSingleton<ConsoleFormatter>(services => new MaskedFormatter(
                (ConsoleFormatter)ActivatorUtilities.CreateInstance(services, format.ImplementationType!),
                services.GetRequiredService<SecretMasker>()
            ));
        }

        // Turn off ASP.NET Core's request log, which Actors.Requests replaces. At any level other than None, it would
        // allocate an Activity for every request.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
    }
}
