modules:
  @{module}:
    prober: tcp
    tcp:
      @{start}
      tls_config:
        # It only reads the date, also that of a certificate which has ended.
        insecure_skip_verify: true
