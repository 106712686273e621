namespace Actors.Api.Hosting;

/// <summary>The words with which the description of the OpenAPI document mentions a module.</summary>
public sealed record ApiTopic(string Text);
