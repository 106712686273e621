using System.Collections.Concurrent;
using System.Reflection;
using System.Xml.Linq;

namespace Actors.Api.Hosting;

/// <summary>
/// Returns the summaries of types and properties as Markdown. They come from the Actors.*.xml documentation files next
/// to the executable, each of which is read when it is first needed.
/// </summary>
internal sealed class XmlSummaries
{
    private readonly ConcurrentDictionary<Assembly, Lazy<Dictionary<string, string>>> _files = new();

    public string? Find(Type type) => Find(type.Assembly, $"T:{GetName(type)}");

    public string? Find(Type type, string property) => Find(type.Assembly, $"P:{GetName(type)}.{property}");

    private string? Find(Assembly assembly, string id) =>
        _files.GetOrAdd(assembly, static key => new(() => Read(key))).Value.GetValueOrDefault(id);

    private static string? GetName(Type type) =>
        (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName?.Replace('+', '.');

    private static Dictionary<string, string> Read(Assembly assembly)
    {
        var summaries = new Dictionary<string, string>(StringComparer.Ordinal);
        var name = $"{assembly.GetName().Name}.xml";
        var path = Path.Combine(AppContext.BaseDirectory, name);
        if (!name.StartsWith("Actors.", StringComparison.Ordinal) || !File.Exists(path))
        {
            return summaries;
        }

        using var file = File.OpenRead(path);
        foreach (var member in XDocument.Load(file, LoadOptions.PreserveWhitespace).Descendants("member"))
        {
            if (member.Attribute("name")?.Value is ['T' or 'P', ..] id && member.Element("summary") is { } summary)
            {
                var lines = ToMarkdown(summary).Trim().Split('\n', StringSplitOptions.TrimEntries);
                summaries[id] = string.Join('\n', lines);
            }
        }

        return summaries;
    }

    private static string ToMarkdown(XNode node) =>
        node switch
        {
            XText text => text.Value,
            XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
            XElement { IsEmpty: true, FirstAttribute: { } target } => GetReferenceText(target),
            XElement element => string.Concat(element.Nodes().Select(ToMarkdown)),
            _ => "",
        };

    /// <summary>Shortens a reference such as <c>M:Actors.Times.Format(System.DateTime)</c> to its last name.</summary>
    private static string GetReferenceText(XAttribute target) =>
        target.Name.LocalName is "cref" ? target.Value.Split('(')[0].Split('.')[^1].Split('`')[0] : target.Value;
}
