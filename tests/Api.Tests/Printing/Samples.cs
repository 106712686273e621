namespace Actors.Api.Tests.Printing;

/// <summary>The files of tests/samples.</summary>
internal static class Samples
{
    public static string GetPath(string name) => Repository.PathOf($"tests/samples/{name}");

    public static byte[] Read(string name) => File.ReadAllBytes(GetPath(name));
}
