using System.Reflection;

namespace Actors.Silo.Telemetry;

/// <summary>The program's version, without build metadata.</summary>
public static class ProgramVersion
{
    public static string Text { get; } =
        typeof(ProgramVersion)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
            ?.InformationalVersion.Split('+')[0]
        ?? "?";
}
