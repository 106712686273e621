namespace Actors.Api.Tests.Permits;

/// <summary>Tests that share one API. Each uses its own dossier numbers.</summary>
[CollectionDefinition(Name)]
public sealed class PermitCollection : ICollectionFixture<PermitApi>
{
    public const string Name = "permits";
}
