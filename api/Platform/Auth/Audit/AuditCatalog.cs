namespace Actors.Api.Auth;

/// <summary>Finds the labels of the actions that the platform and the modules declare.</summary>
internal sealed class AuditCatalog(IReadOnlyList<IApiModule> modules, EndpointDataSource routes)
{
    private readonly Dictionary<string, LocalizableText> _labels = AuditAction
        .ListDeclaredIn(typeof(PlatformAudit))
        .Concat(modules.SelectMany(module => module.AuditActions))
        .DistinctBy(action => action.Code, StringComparer.Ordinal)
        .ToDictionary(action => action.Code, action => action.Label, StringComparer.Ordinal);

    public IEnumerable<string> Codes => _labels.Keys;

    /// <summary>Returns a general label for an unknown code, which a newer process of the cluster can write.</summary>
    public LocalizableText GetLabel(string code) => _labels.GetValueOrDefault(code, PlatformAudit.Other.Label);

    /// <summary>Returns the label of the action that a route declares, or a general one.</summary>
    /// <param name="route">An HTTP method and a route template.</param>
    public LocalizableText GetRouteLabel(string route)
    {
        var declared =
            from endpoint in routes.Endpoints.OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? []
            where route == $"{method} {endpoint.RoutePattern.RawText}"
            select endpoint.Metadata.GetMetadata<AuditAction>();
        return (declared.FirstOrDefault() ?? GetGeneralAction(route)).Label;
    }

    /// <summary>Returns the action of a request whose route declares none.</summary>
    public static AuditAction GetGeneralAction(string request) =>
        request.StartsWith("GET ", StringComparison.Ordinal) ? PlatformAudit.RequestData : PlatformAudit.SendRequest;
}
