namespace Actors.Settings;

/// <summary>The transport protocol of the OTLP exporter.</summary>
public enum OtlpProtocol
{
    Grpc,
    HttpProtobuf,
}
