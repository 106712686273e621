using System.Reflection;
using Microsoft.AspNetCore.Builder;

namespace Actors.Silo.Telemetry;

/// <summary>The version of .NET on which this process runs, and the oldest one that has all security fixes.</summary>
public static class DotNetRuntime
{
    /// <summary>The older of .NET and ASP.NET Core, which can be installed and updated separately.</summary>
    public static Version Current { get; } = new[] { Environment.Version, ReadAspNetCoreVersion() }.Min()!;

    /// <summary>The value of <c>DotNetPatchVersion</c> in <c>Directory.Packages.props</c>.</summary>
    public static Version Minimum { get; } =
        Version.Parse(
            typeof(DotNetRuntime)
                .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
                .Single(metadata => metadata.Key == "DotNetPatchVersion")
                .Value!
        );

    private static Version ReadAspNetCoreVersion()
    {
        var attribute = typeof(WebApplication).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>();
        var number = attribute?.InformationalVersion.Split(['+', '-'])[0];
        return Version.TryParse(number, out var version) ? version : Environment.Version;
    }
}
