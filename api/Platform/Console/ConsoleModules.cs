using System.Reflection;
using Actors.Api.StaffConsole.Shell;

namespace Actors.Api.StaffConsole;

/// <summary>Finds the registered modules, their pages and their components.</summary>
internal sealed class ConsoleModules(IEnumerable<ConsoleModule> modules, IEnumerable<SlotContent> contents)
{
    /// <summary>The assemblies with pages, except the shell's own. Blazor rejects one that is added twice.</summary>
    public Assembly[] AdditionalAssemblies { get; } =
    [.. modules.Select(module => module.Marker.Assembly).Except([typeof(App).Assembly])];

    public ConsoleModule GetByName(string name) => modules.Single(module => module.Product.Name == name);

    public IEnumerable<SlotContent> ListContent(string slot) =>
        contents.Where(content => content.Slot == slot).OrderBy(content => content.Order);

    /// <summary>Returns the module of a page, or null for a page that is always available.</summary>
    public ProductModule? Find(Type page) => modules.FirstOrDefault(module => module.Contains(page))?.Product;
}
