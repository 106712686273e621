namespace Actors.Api.Operations;

/// <summary>A component that the page of connection tests shows while its module is switched on.</summary>
internal sealed record ConnectionTestCard(ProductModule Product, Type Component, int Order);
