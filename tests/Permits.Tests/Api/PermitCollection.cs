namespace Actors.Permits.Tests.Api;

/// <summary>Tests that share one API. Each uses its own dossier numbers.</summary>
[CollectionDefinition(Name)]
public sealed class PermitCollection : ICollectionFixture<PermitApi>
{
    public const string Name = "permits";
}
