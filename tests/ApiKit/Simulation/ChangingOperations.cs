using System.Reflection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;
using Mono.Cecil;

namespace Actors.ApiKit.Simulation;

/// <summary>
/// Lists the ways to change a module's data: routes other than reads (<c>PUT /api/things/{id}</c>), hub methods, and
/// guarded actions that only the console calls (<c>ThingService.RenameAsync</c>).
/// </summary>
internal static class ChangingOperations
{
    public static bool IsRoute(string operation) => operation.Contains(' ', StringComparison.Ordinal);

    public static string NameRoute(string method, Endpoint? endpoint) =>
        $"{method} /{(endpoint as RouteEndpoint)?.RoutePattern.RawText?.Trim('/')}";

    public static SortedSet<string> Find(Assembly module, IServiceProvider api) =>
        new(
            [.. FindRoutes(module, api), .. FindHubMethods(module), .. FindConsoleActions(module)],
            StringComparer.Ordinal
        );

    private static IEnumerable<string> FindRoutes(Assembly module, IServiceProvider api) =>
        from endpoint in api.GetRequiredService<EndpointDataSource>().Endpoints
        let handler = endpoint.Metadata.GetMetadata<MethodInfo>() ?? endpoint.RequestDelegate?.Method
        where handler?.DeclaringType?.Assembly == module && endpoint.Metadata.GetMetadata<HubMetadata>() is null
        from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["*"]
        where method is not ("GET" or "HEAD" or "OPTIONS")
        select NameRoute(method, endpoint);

    private static IEnumerable<string> FindHubMethods(Assembly module) =>
        from hub in module.GetTypes()
        where hub.IsSubclassOf(typeof(Hub))
        from method in hub.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
        where !method.IsVirtual && !method.IsSpecialName
        select $"{hub.Name}.{method.Name}";

    private static List<string> FindConsoleActions(Assembly module)
    {
        using var definition = ModuleDefinition.ReadModule(module.Location);
        var calls = (
            from type in definition.GetTypes()
            from method in type.Methods
            where method.HasBody
            from callee in method.Body.Instructions.Select(instruction => instruction.Operand).OfType<MethodReference>()
            select (From: Method.Of(method), To: Method.Of(callee))
        )
            .Distinct()
            .ToList();
        var callers = calls.ToLookup(call => call.To, call => call.From);

        var changing = new HashSet<Method>();
        var pending = new Queue<Method>(calls.Select(call => call.To).Where(method => method.IsGuard));
        while (pending.TryDequeue(out var method))
        {
            foreach (var caller in callers[method].Where(caller => !caller.IsConsole && changing.Add(caller)))
            {
                pending.Enqueue(caller);
            }
        }

        return
        [
            .. changing
                .Where(method =>
                    callers[method].Any(caller => caller.IsConsole) && !callers[method].Any(caller => caller.IsEndpoint)
                )
                .Select(method => $"{method.Type}.{method.Name}"),
        ];
    }

    private sealed record Method(string Namespace, string Type, string Name)
    {
        public bool IsGuard =>
            Type is nameof(Api.Auth.StaffActions) && Name.StartsWith("Run", StringComparison.Ordinal);

        public bool IsConsole => Namespace.Contains(nameof(Api.StaffConsole), StringComparison.Ordinal);

        public bool IsEndpoint => Type.Contains("Endpoint", StringComparison.Ordinal);

        /// <summary>
        /// Attributes a lambda or a state machine to its method, which the compiler names in angle brackets.
        /// </summary>
        public static Method Of(MethodReference method)
        {
            var type = method.DeclaringType;
            var name = method.Name;
            while (type.IsNested && type.Name.StartsWith('<'))
            {
                name = name.StartsWith('<') ? name : type.Name;
                type = type.DeclaringType;
            }

            return new(type.Namespace, type.Name, name.TrimStart('<').Split('>')[0]);
        }
    }
}
