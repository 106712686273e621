namespace Actors.Api.Printing;

/// <summary>Example requests and responses of the print-api routes, for the OpenAPI document.</summary>
internal static class PrintExamples
{
    public const string MembersRequest =
        """{"users":[{"username":"Ivanov","union_number":"1015000","student_number":null}]}""";
    public const string MembersResponse = """{"status":"ok","count":1}""";
    public const string RegisterFileRequest =
        """{"surname":"Ivanov","number":"1015000","filename":"a.pdf","options":"""
        + """{"pages":"2-4,6","copies":1,"two_sided":false}}""";
    public const string FileResponse = """{"pin":"KF72M4","options":{"pages":"2-4,6","copies":1,"two_sided":false}}""";
    public const string OptionsRequest = """{"options":{"copies":2}}""";
    public const string GetFileResponse =
        """{"filename":"2026-11-02-ZMNF5V.pdf","options":{"pages":"","copies":1,"two_sided":false}}""";
    public const string PrintRequest = """{"qr_token":"AB23CD","files":["KF72M4"]}""";
    public const string TerminalCommandRequest = """{"terminal_token":"act_…"}""";
    public const string MeResponse = """{"id":"D3DEfna3FIW6","name":"Hall"}""";
    public const string OkResponse = """{"status":"ok"}""";
}
