namespace Actors.Permits;

/// <summary>A field of the application form.</summary>
[GenerateSerializer, Immutable, Alias("actors.permits.field")]
public sealed record DossierField(string Label, string Value);
