namespace Actors.Api.StaffConsole;

/// <summary>What the console knows about a module. Every module registers one.</summary>
/// <param name="Marker">Any type in the assembly and the namespace that contain the module's pages.</param>
/// <param name="Warning">The question that an administrator confirms before switching the module off.</param>
public sealed record ConsoleModule(
    ProductModule Product,
    Type Marker,
    string Icon,
    LocalizableText Title,
    LocalizableText Purpose,
    LocalizableText Warning
)
{
    public bool Contains(Type page) =>
        $"{page.Namespace}.".StartsWith($"{Marker.Namespace}.", StringComparison.Ordinal);
}
