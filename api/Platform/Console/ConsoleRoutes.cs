using System.Reflection;
using Microsoft.AspNetCore.Components;

namespace Actors.Api.StaffConsole;

/// <summary>Finds the route of a console page, because navigation in an open console selects no endpoint.</summary>
public sealed class ConsoleRoutes(IEnumerable<ConsoleModule> modules)
{
    private readonly string[] _templates =
    [
        .. from assembly in modules
            .Select(module => module.Marker.Assembly)
            .Append(typeof(ConsoleRoutes).Assembly)
            .Distinct()
        from page in assembly.GetExportedTypes()
        where page.IsAssignableTo(typeof(IComponent))
        from route in page.GetCustomAttributes<RouteAttribute>()
        select route.Template,
    ];

    /// <summary>Returns a template such as <c>/console/webhooks/{id}</c>, or an empty text.</summary>
    internal string FindTemplate(string path) => RouteSubjects.FindTemplate(_templates, path);
}
