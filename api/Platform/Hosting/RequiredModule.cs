namespace Actors.Api.Hosting;

/// <summary>Marks an endpoint that exists only while its module is switched on.</summary>
internal sealed record RequiredModule(ProductModule Module);
