namespace Actors.Api.Operations;

/// <summary>A component on the secrets page. It also shows while its module is switched off.</summary>
internal sealed record SecretCard(Type Component);
