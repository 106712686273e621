namespace Actors.ApiKit;

/// <summary>Provides the sample files in <c>tests/samples</c>.</summary>
internal static class SampleFiles
{
    public static string GetPath(string name) => Repository.PathOf($"tests/samples/{name}");

    public static byte[] Read(string name) => File.ReadAllBytes(GetPath(name));
}
