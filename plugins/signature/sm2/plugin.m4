# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signature], [sm2], [auto], [SM2 signatures through OpenSSL],
  [vt_save_CPPFLAGS=$CPPFLAGS
   CPPFLAGS="$CPPFLAGS $OPENSSL_CFLAGS"
   AC_CHECK_DECL([OPENSSL_NO_SM2], [vt_plugin_missing="OpenSSL was built without SM2"], [],
     [@%:@include <openssl/opensslconf.h>])
   CPPFLAGS=$vt_save_CPPFLAGS])
