namespace Actors.Api.Auth;

/// <summary>What a required scope must cover.</summary>
internal enum ScopeTarget
{
    /// <summary>The whole installation. A scope that is limited to campaigns is not enough.</summary>
    Installation,

    /// <summary>The campaign in the route parameter <c>slug</c> or <c>campaign</c>.</summary>
    RouteCampaign,

    /// <summary>At least one campaign. The service must filter its results.</summary>
    AnyCampaign,
}
