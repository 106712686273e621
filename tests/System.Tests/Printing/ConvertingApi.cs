using Actors.Api.Tests.Printing;

namespace Actors.SystemTests.Printing;

/// <summary>The API in this process, converting documents with the real programs in their sandbox.</summary>
public sealed class ConvertingApi : PrintApi
{
    protected override bool UsesRealConverter => true;
}
