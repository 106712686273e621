namespace Actors.SystemTests.Printing;

/// <summary>An in-process API fixture that uses the real, sandboxed document converters.</summary>
public sealed class ConvertingApi : PrintApi
{
    protected override bool UsesRealConverter => true;
}
