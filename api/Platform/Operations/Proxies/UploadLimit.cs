namespace Actors.Api.Operations;

/// <summary>The size of the largest request that a module's public pages send. A proxy must let it through.</summary>
public sealed record UploadLimit(ProductModule Product, long Bytes);
