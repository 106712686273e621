using System.Reflection;

namespace Actors.Migrations;

/// <summary>Every step since the first format, in the order in which they run.</summary>
internal static class Chain
{
    private static readonly Assembly s_assembly = typeof(Chain).Assembly;

    public static ImmutableArray<Step> Steps { get; } =
    [
        .. ListScripts()
            .Concat(ListClasses())
            .OrderBy(step => step.Release)
            .ThenBy(step => step.Name, StringComparer.Ordinal),
    ];

    /// <summary>A resource is named after its folder and file, with the separator of the system that built it.</summary>
    private static IEnumerable<Step> ListScripts() =>
        from resource in s_assembly.GetManifestResourceNames()
        let parts = resource.Split('/', '\\')
        select Step.FromScript(Version.Parse(parts[0]), parts[1], () => ReadScript(resource));

    private static IEnumerable<Step> ListClasses() =>
        from type in s_assembly.GetTypes()
        let position = type.GetCustomAttribute<StepAttribute>()
        where position is not null
        select new Step(Version.Parse(position.Release), position.Name, data =>
            ((IStep)Activator.CreateInstance(type)!).Run(data)
        );

    private static string ReadScript(string resource)
    {
        using var reader = new StreamReader(s_assembly.GetManifestResourceStream(resource)!);
        return reader.ReadToEnd();
    }
}
